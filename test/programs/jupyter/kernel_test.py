"""Jupyter's own tests of a kernel, with this kernel's language. Prints what came of each as JSON."""

import json
import sys
import unittest

import jupyter_kernel_test


class DistlabKernel(jupyter_kernel_test.KernelTests):
    kernel_name = "tslab"

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        # The first cell loads the compiler; on a busy machine that takes longer than the tests wait.
        cls.kc.execute_interactive("1", output_hook=lambda message: None, timeout=100)

    language_name = "typescript"
    file_extension = ".ts"
    code_hello_world = 'console.log("hello, world");'
    code_stderr = 'console.error("oh");'
    code_generate_error = 'throw new Error("no");'
    code_execute_result = [
        {"code": "6 * 7", "result": "42"},
        {"code": "[1, 2].length", "result": "2"},
        {"code": "await Promise.resolve(3)", "result": "3"},
    ]
    code_display_data = [
        {"code": 'import { display } from "tslab";\ndisplay.svg("<svg/>");', "mime": "image/svg+xml"},
    ]
    code_clear_output = "console.clear();"
    code_inspect_sample = "parseInt"
    code_history_pattern = "6 ?*"
    supported_history_operations = ("tail", "range", "search")
    completion_samples = [
        {"text": "Math.ma", "matches": ["max"]},
        {"text": "parseFl", "matches": ["parseFloat"]},
    ]
    complete_code_samples = ["1", "const a = 1;", "function f() {\n  return 1;\n}", "await f();", "! ls"]
    incomplete_code_samples = ["function f() {", "f(1,", "const text = `one", "/* a comment", "[1, 2"]
    invalid_code_samples = ["let 1x", "const = 2;", ") + 1", 'const text = "one']


class Told(unittest.TestResult):
    """Every test's name with what came of it; a test whose parts are skipped counts as skipped."""

    def __init__(self):
        super().__init__()
        self.told = {}

    def _note(self, test, outcome):
        name = getattr(test, "test_case", test)._testMethodName
        self.told[name] = outcome if self.told.get(name, "ok") == "ok" else self.told[name]

    def addSuccess(self, test):
        self._note(test, "ok")

    def addSkip(self, test, reason):
        self._note(test, "skipped")

    def addFailure(self, test, error):
        self._note(test, self._exc_info_to_string(error, test))

    def addError(self, test, error):
        self._note(test, self._exc_info_to_string(error, test))

    def addSubTest(self, test, subtest, error):
        if error is not None:
            self._note(subtest, self._exc_info_to_string(error, test))


result = Told()
unittest.defaultTestLoader.loadTestsFromTestCase(DistlabKernel).run(result)
json.dump(result.told, sys.stdout)
