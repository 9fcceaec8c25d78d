package dev.faultline.check;

import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The message of a violation, in its parts: a claim that says what is wrong, details of one run,
 * and optionally a signature.
 *
 * <p>Campaigns group failures, and name their files, by the signature or else by the claim. In both
 * they ignore words with a digit, such as nodes, terms and times.
 */
@API(status = API.Status.STABLE)
@SuppressWarnings("AnnotateFormatMethod") // the core has no dependency on Error Prone
public final class ViolationMessage {
  private enum Cause {
    UNSTATED,
    OVERLOAD,
    NODE_FAILURE
  }

  private final String claim;
  private final String details;
  private final Optional<String> signature;
  private final Cause cause;

  private ViolationMessage(String claim, String details, Optional<String> signature, Cause cause) {
    this.claim = claim;
    this.details = details;
    this.signature = signature;
    this.cause = cause;
  }

  /** Creates a message from a format for {@code String.format} in the root locale. */
  public static ViolationMessage of(String format, Object... args) {
    return ofText(String.format(Locale.ROOT, format, args));
  }

  /** Creates a message from a text that is no format. */
  @API(status = API.Status.INTERNAL)
  public static ViolationMessage ofText(String claim) {
    return new ViolationMessage(claim, "", Optional.empty(), Cause.UNSTATED);
  }

  /**
   * Creates a message that states its signature, so that several wordings form one group.
   *
   * @param signature a second format for the same arguments, which it need not use
   */
  public static ViolationMessage withSignature(String signature, String format, Object... args) {
    return new ViolationMessage(
        String.format(Locale.ROOT, format, args),
        "",
        Optional.of(String.format(Locale.ROOT, signature, args)),
        Cause.UNSTATED);
  }

  /**
   * Creates the message of a failure that a node reported itself. It is also the signature, because
   * a process exits in one place for many reasons, which its stack trace does not tell apart.
   */
  @API(status = API.Status.INTERNAL)
  public static ViolationMessage ofNodeFailure(String text) {
    return new ViolationMessage(text, "", Optional.of(text), Cause.NODE_FAILURE);
  }

  /**
   * Returns a copy that ends with details, such as an example, which do not identify the cause.
   *
   * @param more including its leading punctuation
   */
  public ViolationMessage withDetails(String more) {
    return new ViolationMessage(claim, details + more, signature, cause);
  }

  /** Returns a copy whose claim and signature begin with a text. */
  @API(status = API.Status.INTERNAL)
  public ViolationMessage withPrefix(String prefix) {
    return new ViolationMessage(prefix + claim, details, signature.map(prefix::concat), cause);
  }

  /** Returns a copy whose claim and signature end with a text. */
  @API(status = API.Status.INTERNAL)
  public ViolationMessage withSuffix(String suffix) {
    return new ViolationMessage(
        claim + suffix, details, signature.map(stated -> stated + suffix), cause);
  }

  /** Returns a copy that gives overload as the cause, with the evidence for it. */
  @API(status = API.Status.INTERNAL)
  public ViolationMessage withOverload(String evidence) {
    return new ViolationMessage(claim, details, signature, Cause.OVERLOAD)
        .withSuffix(Violation.OVERLOADED + evidence);
  }

  /** Returns the whole message. */
  public String text() {
    return claim + details;
  }

  /** Returns the message without its details. */
  public String claim() {
    return claim;
  }

  /** Returns the signature, if one was stated. */
  public Optional<String> signature() {
    return signature;
  }

  boolean isOfOverload() {
    return cause == Cause.OVERLOAD;
  }

  boolean isOfNodeFailure() {
    return cause == Cause.NODE_FAILURE;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ViolationMessage that
        && claim.equals(that.claim)
        && details.equals(that.details)
        && signature.equals(that.signature)
        && cause == that.cause;
  }

  @Override
  public int hashCode() {
    return Objects.hash(claim, details, signature, cause);
  }

  @Override
  public String toString() {
    return text();
  }
}
