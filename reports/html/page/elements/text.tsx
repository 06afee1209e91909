/** A sentence in which backticks mark code. */
export function Text({ text }: { text: string }) {
	const parts = text.split(/`([^`\n]+)`/);
	return <>{parts.map((part, index) => (index % 2 === 1 ? <code key={index}>{part}</code> : part))}</>;
}
