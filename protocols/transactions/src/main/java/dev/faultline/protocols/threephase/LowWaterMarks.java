package dev.faultline.protocols.threephase;

import dev.faultline.protocols.transactions.commitment.Txid;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.stream.IntStream;

/**
 * A low-water mark for each coordinator. Ids of different coordinators say nothing about age, so an
 * id is compared only with the mark of the server that issued it.
 *
 * @param marks one for each server, in the order of the servers
 */
public record LowWaterMarks(List<Txid> marks) {
  public LowWaterMarks {
    marks = List.copyOf(marks);
  }

  /** Returns marks at the first id of each server, so that no id is below them. */
  static LowWaterMarks initial(int servers) {
    return new LowWaterMarks(
        IntStream.rangeClosed(1, servers).mapToObj(server -> new Txid(server, 1)).toList());
  }

  boolean isAbove(Txid id) {
    return marks.get(coordinatorOf(id)).compareTo(id) > 0;
  }

  /** Returns a copy in which this id is the mark of its coordinator. */
  LowWaterMarks with(Txid mark) {
    List<Txid> copy = new ArrayList<>(marks);
    copy.set(coordinatorOf(mark), mark);
    return new LowWaterMarks(copy);
  }

  LowWaterMarks min(LowWaterMarks other) {
    return combine(other, BinaryOperator.minBy(Comparator.<Txid>naturalOrder()));
  }

  LowWaterMarks max(LowWaterMarks other) {
    return combine(other, BinaryOperator.maxBy(Comparator.<Txid>naturalOrder()));
  }

  private LowWaterMarks combine(LowWaterMarks other, BinaryOperator<Txid> choose) {
    if (equals(other)) {
      return this;
    }
    List<Txid> chosen = new ArrayList<>(marks.size());
    for (int i = 0; i < marks.size(); i++) {
      chosen.add(choose.apply(marks.get(i), other.marks.get(i)));
    }
    return new LowWaterMarks(chosen);
  }

  /** Relies on {@link ThreePhaseNode}, which interleaves the incarnation numbers of all servers. */
  private int coordinatorOf(Txid id) {
    return Math.floorMod(id.life() - 1, marks.size());
  }
}
