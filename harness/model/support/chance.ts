/** A series of failures that is less likely than this is no chance. */
export const chanceMin = 0.001;
