package dev.faultline.scenario.form;

import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.Tree.Kind;
import dev.faultline.values.Share;
import java.util.List;
import java.util.regex.Pattern;
import tools.jackson.databind.node.ObjectNode;

/** Codec for a share: a percentage, or a number from 0 to 1. */
record PercentageCodec() implements Codec<Share> {

  private static final Pattern PERCENT_WITHOUT_SIGN =
      Pattern.compile("100|[1-9][0-9]?([.][0-9]+)?");

  @Override
  public String what() {
    return "a share such as 0.1% or 0.001";
  }

  @Override
  public Share read(Value value) {
    String text = value.scalar(this, Kind.TEXT, Kind.NUMBER);
    String hint =
        PERCENT_WITHOUT_SIGN.matcher(text).matches() ? "; did you mean " + text + "%?" : "";
    try {
      return Share.parse(text);
    } catch (IllegalArgumentException e) {
      throw value.error(e.getMessage() + hint);
    }
  }

  @Override
  public Tree write(Share value) {
    return Tree.text(value.toString());
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    ObjectNode number = schemas.types(List.of("number")).put("minimum", 0).put("maximum", 1);
    String percent = "^[+]?[0-9]*\\.?[0-9]+([eE][+-]?[0-9]+)? *%?$";
    return schemas.anyOf(List.of(number, schemas.text(percent)));
  }
}
