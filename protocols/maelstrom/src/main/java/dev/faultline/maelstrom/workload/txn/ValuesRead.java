package dev.faultline.maelstrom.workload.txn;

import java.util.List;

/**
 * The result of a transaction.
 *
 * @param reads for each read, the elements of its list or the one value of its register, as JSON
 *     text because a node may return any value; none if the key was absent
 */
public record ValuesRead(List<List<String>> reads) {
  public ValuesRead {
    reads = List.copyOf(reads);
  }
}
