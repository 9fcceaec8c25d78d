package dev.faultline.program.wire;

import java.util.List;

/**
 * An assertion in a guest's code.
 *
 * @param caller the binary name of the class that contains it
 */
public record GuestAssertion(AssertionKind kind, String message, String caller) {

  public GuestAssertion {
    message = message.strip().replaceAll("\\s+", " ");
  }

  /** Returns whether its message or its class begins with one of these texts. */
  public boolean matches(List<String> prefixes) {
    return prefixes.stream().anyMatch(each -> message.startsWith(each) || caller.startsWith(each));
  }
}
