package dev.faultline.protocols.transactions.commitment;

/**
 * The number of a transaction; one that was begun later is greater.
 *
 * @param life of the coordinator, from 1
 * @param number in that life, from 1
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
