package dev.faultline.scenario.form;

import dev.faultline.scenario.tree.Tree;
import dev.faultline.values.Capacity;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** Codec for a capacity: an integer, or {@code unlimited}. */
record IntOrUnlimitedCodec(int least, int most) implements Codec<Capacity> {
  private static final String UNLIMITED = Capacity.UNLIMITED.toString();

  private Codec<Integer> number() {
    return Codecs.count(least, most);
  }

  @Override
  public String what() {
    return number().what() + ", or " + UNLIMITED;
  }

  @Override
  public Capacity read(Value value) {
    if (!(value.tree() instanceof Tree.Scalar word) || !word.text().matches("\\p{L}.*")) {
      return new Capacity(number().read(value));
    }
    if (!word.text().equals(UNLIMITED)) {
      throw value.unknownWord(what(), List.of(UNLIMITED));
    }
    return Capacity.UNLIMITED;
  }

  @Override
  public Tree write(Capacity value) {
    return value.isUnlimited() ? Tree.text(UNLIMITED) : number().write(value.most());
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    return schemas.anyOf(List.of(number().schema(schemas), schemas.words(List.of(UNLIMITED))));
  }
}
