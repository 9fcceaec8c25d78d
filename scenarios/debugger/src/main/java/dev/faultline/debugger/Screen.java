package dev.faultline.debugger;

import dev.faultline.output.terminal.TerminalStyle;
import java.io.PrintWriter;
import java.util.function.IntSupplier;

/** The debugger's output. The width, in columns, is a supplier since the window may be resized. */
public record Screen(PrintWriter out, TerminalStyle ink, IntSupplier width) {}
