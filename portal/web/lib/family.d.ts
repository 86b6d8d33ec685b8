// The types of what family.js keeps of the answers about a person's children.
export * from 'script/lib/family';

export interface Child {
	id: string;
	name: string;
	given: string;
	className: string;
	teacher?: string;
	brought: Api.MarksBrought[];
}
export function childIds(): string[];
export function children(read?: Api.Read): Promise<Child[]>;
