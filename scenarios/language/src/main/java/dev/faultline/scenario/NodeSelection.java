package dev.faultline.scenario;

import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.EnumCodec;
import dev.faultline.scenario.form.UnionCodec;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * Some nodes of a search: {@code all}, {@code none} or a list.
 *
 * @param listed empty for all
 */
public record NodeSelection(Optional<List<NodeId>> listed) {
  private static final String ALL = "all";
  private static final List<String> WORDS = List.of(ALL, "none");

  public static NodeSelection of(List<NodeId> nodes) {
    return new NodeSelection(Optional.of(nodes));
  }

  /** Returns the meaning of {@code all} or {@code none}, and nothing for any other word. */
  public static Optional<NodeSelection> ofWord(String word) {
    return Optional.of(word)
        .filter(WORDS::contains)
        .map(known -> known.equals(ALL) ? new NodeSelection(Optional.empty()) : of(List.of()));
  }

  static Codec<NodeSelection> codec(Codecs codecs) {
    String what = "all, none or a list of nodes";
    return new UnionCodec<>(
        what,
        EnumCodec.of(WORDS).as(word -> ofWord(word).orElseThrow(), all -> ALL),
        Codecs.listOrNone(codecs.node(), what)
            .as(NodeSelection::of, some -> some.listed().orElseThrow()),
        value -> value.tree() instanceof Tree.Scalar word && !word.text().matches("[a-z]\\d+|"),
        selection -> selection.listed().isEmpty());
  }
}
