package dev.faultline.protocols.transactions.commitment;

/**
 * A transaction id; later transactions have greater ids.
 *
 * @param life the coordinator's incarnation, from 1
 * @param number counts the transactions of that incarnation, from 1
 */
public record Txid(long life, long number) implements Comparable<Txid> {
  @Override
  public int compareTo(Txid other) {
    return life != other.life ? Long.compare(life, other.life) : Long.compare(number, other.number);
  }

  @Override
  public String toString() {
    return "T" + life + "." + number;
  }
}
