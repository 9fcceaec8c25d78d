package dev.faultline.program.wire;

import dev.faultline.check.Verdict;

/**
 * How the last attempt of a final check ended.
 *
 * @param message that of the assertion, or the exception; empty for a pass
 * @param stack empty for a pass
 */
public record FinalCheckResult(Verdict verdict, int attempts, String message, String stack) {}
