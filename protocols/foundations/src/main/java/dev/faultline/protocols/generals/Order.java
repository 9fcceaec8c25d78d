package dev.faultline.protocols.generals;

/** The value that the generals agree on. */
public enum Order {
  ATTACK,
  RETREAT;

  public Order opposite() {
    return this == ATTACK ? RETREAT : ATTACK;
  }

  @Override
  public String toString() {
    return this == ATTACK ? "attack" : "retreat";
  }
}
