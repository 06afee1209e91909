import type { Confirmation, Diagnosis } from '../../harness/model/index.ts';

const results: Readonly<Record<Confirmation['result'], string>> = {
	confirmed: 'Confirmed on Linux',
	'not-confirmed': 'Not confirmed on Linux',
	'not-tried': 'Not tried on Linux',
};

/** `Confirmed on Linux: the program loses 41 when it starts on these files.` */
export function confirmationText({ result, text }: NonNullable<Diagnosis['confirmation']>): string {
	return `${results[result]}: ${text}`;
}
