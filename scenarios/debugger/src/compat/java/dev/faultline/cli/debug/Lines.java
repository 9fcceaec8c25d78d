package dev.faultline.cli.debug;

import java.io.BufferedReader;
import java.io.PrintWriter;

/**
 * @deprecated Use {@link PlainLinePrompt}.
 */
@Deprecated
public final class Lines extends PlainLinePrompt {
  public Lines(BufferedReader in, PrintWriter out, boolean echo) {
    super(in, out, echo);
  }
}
