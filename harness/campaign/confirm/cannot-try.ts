/** The finding cannot be tried on Linux. The message completes the sentence "Not tried on Linux: …". */
export class CannotTry extends Error {}
