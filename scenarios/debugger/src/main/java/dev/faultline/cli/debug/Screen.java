package dev.faultline.cli.debug;

import dev.faultline.cli.terminal.Ink;
import java.io.PrintWriter;
import java.util.function.IntSupplier;

/** The debugger's output. The width, in columns, is a supplier since the window may be resized. */
public record Screen(PrintWriter out, Ink ink, IntSupplier width) {}
