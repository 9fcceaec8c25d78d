package dev.faultline.cli.record;

/**
 * @deprecated Use {@link JsonHelpers}.
 */
@Deprecated
public final class JsonText extends JsonHelpers {
  private JsonText() {}
}
