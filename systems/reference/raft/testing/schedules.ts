/** A leader wakes up without knowing that it has a successor, which shows the mutant `stale-reads`. */
export const deposedLeader = 'at 500ms pause primary for 800ms; at 500ms cut primary from others for 2s';
