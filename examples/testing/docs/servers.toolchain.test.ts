import { testPages } from '../page-tests.ts';

testPages('servers');
