package dev.faultline.program.wire;

import java.util.List;

/** A thread of a process, with its frames from the innermost to the outermost. */
public record ThreadStack(String name, List<String> frames) {}
