import {
	type ConnectionFaultKind,
	externalNodesOf,
	needsExternalNode,
	type Program,
	programTraitsOf,
} from '../../../model/index.ts';
import { onlyForSimulatedTcp, type Support, supported } from '../../support.ts';

/** Whether the simulation can inject a fault into the connections of a program. */
export function supportsConnectionFault(kind: ConnectionFaultKind, program: Program): Support {
	if (!programTraitsOf(program).hasAddresses) return onlyForSimulatedTcp;
	if (!needsExternalNode(kind) || externalNodesOf(program).length > 0) return supported;
	return { supported: false, reason: 'the system has no node with `external: true`', isUnnoticed: true };
}
