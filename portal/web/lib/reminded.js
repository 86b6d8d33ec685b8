// When the author last reminded the reader of a message. It is apart from unread.js, because a teacher's first screen loads that.

/** A withdrawal ends the reminder too. @param {{remindedAtMs?: string, withdrawnAtMs?: string}} m */
export const remindedMs = m => (m.withdrawnAtMs ? 0 : Number(m.remindedAtMs || 0));
