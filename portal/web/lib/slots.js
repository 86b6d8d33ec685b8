// Words for a lesson's number in its day.

/** Russian says «со второго», but «с третьего». @param {number} slot */
export const withSlot = slot => (slot === 2 ? 'со 2' : `с ${slot}`);
