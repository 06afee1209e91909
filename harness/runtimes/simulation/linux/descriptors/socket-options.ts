import type { SocketOptionName } from '../../../shared/linux-abi/socket-options.ts';
import { TcpConnection } from '../../os/network/connection.ts';
import type { SocketOpen } from './open-files.ts';
import { settableOptions } from './socket-option-table.ts';

/** The value of an option that programs can set. */
export function optionOf({ options }: SocketOpen, name: SocketOptionName): number {
	return options.get(name) ?? settableOptions[name]!.initial;
}

/** @param value has passed the option's `check` */
export function setOption({ options, settings, socket }: SocketOpen, name: SocketOptionName, value: number): void {
	const { type, apply } = settableOptions[name]!;
	options.set(name, type === 'flag' ? Number(value !== 0) : value);
	if (apply === undefined) return;
	apply(settings, value);
	if (socket instanceof TcpConnection) socket.settingsChanged();
}
