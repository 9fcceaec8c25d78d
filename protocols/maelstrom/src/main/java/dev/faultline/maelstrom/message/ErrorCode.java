package dev.faultline.maelstrom.message;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The error codes that Maelstrom defines. Any other code is indefinite. */
public enum ErrorCode {
  TIMEOUT(0),
  NODE_NOT_FOUND(1),
  NOT_SUPPORTED(10),
  TEMPORARILY_UNAVAILABLE(11),
  MALFORMED_REQUEST(12),
  CRASH(13),
  ABORT(14),
  KEY_DOES_NOT_EXIST(20),
  KEY_ALREADY_EXISTS(21),
  PRECONDITION_FAILED(22),
  TXN_CONFLICT(30);

  private final int number;

  ErrorCode(int number) {
    this.number = number;
  }

  /** Returns the code of an error's body, if Maelstrom defines it. */
  public static Optional<ErrorCode> of(JsonNode body) {
    JsonNode code = body.path("code");
    return Stream.of(values())
        .filter(each -> code.isInt() && code.intValue() == each.number)
        .findFirst();
  }

  /** Returns whether the operation certainly had no effect. */
  public boolean isDefinite() {
    return this != TIMEOUT && this != CRASH;
  }

  /**
   * Returns whether a key-value store that works answers with it, because of the state of a key.
   */
  public boolean isRefusal() {
    return this == KEY_DOES_NOT_EXIST || this == KEY_ALREADY_EXISTS || this == PRECONDITION_FAILED;
  }

  /** Returns Maelstrom's name, such as {@code txn-conflict}. */
  public String key() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns the body of a reply with this error. */
  public ObjectNode body(String text) {
    return Json.body("error").put("code", number).put("text", text);
  }
}
