package dev.faultline.random;

/**
 * @deprecated Use {@link SeededRandom}.
 */
@Deprecated
public final class Luck extends SeededRandom {
  public Luck(SeededRandom source) {
    super(source);
  }

  public static Luck of(String purpose, long seed) {
    return new Luck(SeededRandom.of(purpose, seed));
  }

  @Override
  public Luck at(String name) {
    return new Luck(super.at(name));
  }

  @Override
  public Luck at(String name, int number) {
    return new Luck(super.at(name, number));
  }

  public double unit() {
    return uniform();
  }

  public int whole(int least, int most) {
    return between(least, most);
  }

  public double magnitude(double least, double most) {
    return logUniform(least, most);
  }
}
