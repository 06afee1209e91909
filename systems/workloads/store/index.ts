export { defineStore, type StoreDefinition } from './system.ts';
export { storeWorkload } from './workload.ts';
