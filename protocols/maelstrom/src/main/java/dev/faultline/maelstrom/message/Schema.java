package dev.faultline.maelstrom.message;

import java.util.Optional;
import java.util.function.IntFunction;
import tools.jackson.databind.JsonNode;

/** The values that Maelstrom accepts in a field of a reply. */
@FunctionalInterface
public interface Schema {
  Schema ANY = (path, value) -> Optional.empty();
  Schema INTEGER = (path, value) -> unless(value.isIntegralNumber(), path, "an integer");
  Schema LONG =
      (path, value) ->
          INTEGER
              .problem(path, value)
              .or(() -> unless(value.canConvertToLong(), path, "a signed integer of 64 bits"));

  /** Returns what is wrong with the value at a path, such as {@code msgs.a[0] must be an array}. */
  Optional<String> problem(String path, JsonNode value);

  /** Returns the schema of an array. As in Maelstrom, {@code null} counts as an empty one. */
  static Schema listOf(Schema item) {
    return (path, value) ->
        unless(value.isArray() || value.isNull(), path, "an array")
            .or(() -> ofItems(path, value, index -> item));
  }

  /** Returns the schema of an array with exactly these items. */
  static Schema tuple(Schema... items) {
    return (path, value) ->
        unless(
                value.isArray() && value.size() == items.length,
                path,
                "an array of " + items.length + " values")
            .or(() -> ofItems(path, value, index -> items[index]));
  }

  /** Returns the schema of an object with any keys. It does not accept {@code null}. */
  static Schema mapOf(Schema entry) {
    return (path, value) ->
        unless(value.isObject(), path, "an object")
            .or(() ->
                value.properties().stream()
                    .flatMap(each ->
                        entry
                            .problem(path + "." + Json.excerpt(each.getKey()), each.getValue())
                            .stream())
                    .findFirst());
  }

  static Optional<String> unless(boolean isValid, String path, String expected) {
    return isValid ? Optional.empty() : Optional.of(path + " must be " + expected);
  }

  private static Optional<String> ofItems(
      String path, JsonNode array, IntFunction<Schema> schemas) {
    for (int i = 0; i < array.size(); i++) {
      Schema item = schemas.apply(i);
      Optional<String> problem =
          item.equals(ANY) ? Optional.empty() : item.problem(path + "[" + i + "]", array.get(i));
      if (problem.isPresent()) {
        return problem;
      }
    }
    return Optional.empty();
  }
}
