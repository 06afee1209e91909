interface FieldProperties {
	readonly label: string;
	readonly value: string;
	readonly set: (event: { currentTarget: { value: string } }) => void;
}

export function Field({ label, value, set, hint }: FieldProperties & { hint: string }) {
	return (
		<label>
			{label} <input type="search" value={value} placeholder={hint} onInput={set} />
		</label>
	);
}

/** @param none the name of the empty choice */
export function Choice({
	label,
	value,
	set,
	choices,
	none = 'any',
}: FieldProperties & { choices: readonly string[]; none?: string }) {
	return (
		<label>
			{label}{' '}
			<select value={value} onChange={set}>
				<option value="">{none}</option>
				{choices.map((choice) => (
					<option key={choice}>{choice}</option>
				))}
			</select>
		</label>
	);
}
