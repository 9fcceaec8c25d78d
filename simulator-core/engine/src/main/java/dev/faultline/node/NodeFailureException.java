package dev.faultline.node;

import java.util.Optional;

/** Thrown by a handler to end the run with a violation that it describes itself. */
public final class NodeFailureException extends RuntimeException {

  private final String check;
  private final String stack;

  /** Creates a failure whose reason follows the node's name; the stack may be empty. */
  public NodeFailureException(String check, String reason, String stack) {
    super(reason, null, false, false);
    this.check = check;
    this.stack = stack;
  }

  public String check() {
    return check;
  }

  public Optional<String> stack() {
    return Optional.of(stack).filter(text -> !text.isEmpty());
  }
}
