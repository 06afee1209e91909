/** Isolates a node for most of a run of three seconds. That shows each bug of these programs that needs a fault. */
export const isolatedNode = 'at 200ms cut n1 from others for 2500ms';
