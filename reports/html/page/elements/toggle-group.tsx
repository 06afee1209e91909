import { useState } from 'preact/hooks';
import { ActButton, ToggleButton } from './choice-buttons.tsx';

/** The number of buttons that are visible initially. */
const shownMax = 8;

export interface Toggle {
	readonly text: string;
	readonly on: boolean;
	readonly toggle: () => void;
}

/** Buttons with an on and an off state, the most important first. The reader can ask for those beyond the first few. */
export function ToggleGroup({ label, toggles }: { label: string; toggles: readonly Toggle[] }) {
	const [isWhole, setIsWhole] = useState(false);
	const isShort = toggles.length <= shownMax + 2;
	return (
		<fieldset class="choices" aria-label={label}>
			{(isWhole || isShort ? toggles : toggles.slice(0, shownMax)).map((toggle) => (
				<ToggleButton key={toggle.text} {...toggle} />
			))}
			{!isShort && (
				<ActButton
					text={isWhole ? 'fewer' : `${toggles.length - shownMax} more …`}
					disabled={false}
					act={() => setIsWhole(!isWhole)}
				/>
			)}
		</fieldset>
	);
}
