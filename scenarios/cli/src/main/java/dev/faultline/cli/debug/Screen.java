package dev.faultline.cli.debug;

import dev.faultline.cli.terminal.Ink;
import java.io.PrintWriter;
import java.util.function.IntSupplier;

/**
 * Where answers are read.
 *
 * @param width in columns; a window may change while it is looked at
 */
public record Screen(PrintWriter out, Ink ink, IntSupplier width) {}
