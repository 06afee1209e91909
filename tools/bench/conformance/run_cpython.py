"""run_cpython.py MODULE FILTER LAST: runs the tests of a module of CPython's suite that match FILTER and come after the test LAST.

It prints a `SuiteReport` (see suite.ts) before and after each test, so that the caller knows which test ended the process.
"""
import importlib, json, os, re, resource, sys, tempfile, unittest
from test import support

module, pattern, last = sys.argv[1:]
# Tests redirect stdout, and fork.
output, pid = os.dup(1), os.getpid()


def report(**fields):
    if os.getpid() == pid:
        os.write(output, f'\n@@conformance {json.dumps(fields)}\n'.encode())


def flatten(suite):
    for test in suite:
        yield from flatten(test) if isinstance(test, unittest.TestSuite) else [test]


def name_of(test):
    return test.id().removeprefix(f'test.{module}.')


class Result(unittest.TestResult):
    def startTest(self, test):
        self.status, self.detail = 'pass', ''
        report(kind='started', test=name_of(test))

    def stopTest(self, test):
        report(kind='ended', test=name_of(test), status=self.status, detail=self.detail)

    def record(self, test, status, detail):
        fixture = re.fullmatch(r'setUp(?:Class|Module) \((.*)\)', test.id())
        if fixture:
            for other in tests:
                if other.id().startswith(fixture[1] + '.'):
                    report(kind='ended', test=name_of(other), status=status, detail=detail)
        elif getattr(self, 'status', None) in ('pass', 'skip'):
            self.status, self.detail = status, detail

    def addError(self, test, error):
        lines = self._exc_info_to_string(error, test).strip().splitlines()
        self.record(test, 'fail', ' | '.join(line.strip() for line in lines[-5:] if line.strip(' ^~'))[-400:])

    addFailure = addError

    def addSubTest(self, test, subtest, error):
        if error is not None:
            self.addError(test, error)

    def addSkip(self, test, reason):
        self.record(test, 'skip', reason)


# No test may use the internet or gigabytes of disk.
support.use_resources = []
support.verbose = 0
# Some tests try each possible descriptor.
resource.setrlimit(resource.RLIMIT_NOFILE, (1024, resource.getrlimit(resource.RLIMIT_NOFILE)[1]))
os.chdir(tempfile.mkdtemp())
found = flatten(unittest.defaultTestLoader.loadTestsFromModule(importlib.import_module(f'test.{module}')))
# A network namespace does not confine vsock.
by_name = {name_of(test): test for test in found if 'VSOCK' not in test.id() and re.search(pattern, name_of(test))}
tests = list(by_name.values())[list(by_name).index(last) + 1 if last else 0:]
unittest.TestSuite(tests).run(Result())
report(kind='finished')
# A failed test may have left a thread that never ends.
os._exit(0)
