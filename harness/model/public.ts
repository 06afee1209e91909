/**
 * `faultline/model`: the types and helpers for authors of systems, clients, nemeses and checkers.
 *
 * @module
 */

// Checkers
export { defineChecker } from './checker/define-checker.ts';
export { historyInvariant } from './checker/history-invariant.ts';
export type { Invariant } from './checker/invariant.ts';
export type { Anomaly, Checker, CheckerInput, CheckerParameters, Judgement, Verdict } from './checker/verdict.ts';
export type { Address, Login } from './client/address.ts';
// Clients
export { type AsyncClient, asyncClient } from './client/async-client.ts';
export type { Client, ClientContext, CreateClient } from './client/client.ts';
export { type ByteConnection, ConnectionError, type HttpOptions, type HttpResponse } from './client/connection.ts';
export { createRpcClient } from './client/rpc-client.ts';
export type { ScriptContext } from './client/script.ts';
// Nemeses
export type { Fault, FaultEvent, FaultKind, Link } from './fault/fault.ts';
export type { ClusterView, Nemesis, NodeChoice } from './fault/nemesis.ts';
export { chosenNodes, leaderOf, majorityOf, minorityOf } from './fault/node-choice.ts';
// Operations and histories
export type { Generator, GeneratorContext } from './generator.ts';
export { History } from './history/history.ts';
export type { Completion, HistoryEvent, Invocation, Operation, OperationOutcome } from './history/operation.ts';
export type { Assertions } from './node/assertions.ts';
// Systems
export { type ErrorBody, errorCodes, isError, type Message, type MessageBody, type NodeId } from './node/message.ts';
export type { CreateNode, Inspection, NodeContext, NodeProgram, Storage } from './node/node.ts';
export type { Random } from './random.ts';
export type { JsonValue } from './support/json.ts';
export type { Action, ActionContext, ActionDefinition, Actions, ReplicaData, ReplicaState } from './system/actions.ts';
export type { FinalCheck, FinalCheckContext, FindViolations } from './system/final-check.ts';
export type { ServerContext, ServerProgram } from './system/program.ts';
export type { CommandRole, RoleDefinition, RoleDefinitions, ServerRole } from './system/role-definition.ts';
export type { WorkloadOptions } from './system/run-properties.ts';
export type { Mutant, System, Workload } from './system/system.ts';
