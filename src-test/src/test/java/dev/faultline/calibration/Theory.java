package dev.faultline.calibration;

import java.util.stream.IntStream;

/** Closed forms of queueing theory. Times are mean service times; {@code load} is ρ. */
final class Theory {
  private Theory() {}

  /** M/M/1: the mean time in the system. */
  static double sojourn(double load) {
    return 1 / (1 - load);
  }

  /** M/M/1: the time in the system is exponential. */
  static double sojournQuantile(double load, double share) {
    return -Math.log(1 - share) * sojourn(load);
  }

  /** M/M/c: the share of requests that wait, Erlang's C by the recursion for his B. */
  static double erlangC(int workers, double load) {
    double blocked = 1;
    for (int k = 1; k <= workers; k++) {
      blocked = workers * load * blocked / (k + workers * load * blocked);
    }
    return blocked / (1 - load * (1 - blocked));
  }

  /** M/M/c: the mean wait. */
  static double meanWait(int workers, double load) {
    return erlangC(workers, load) / (workers * (1 - load));
  }

  /** M/M/1/K: the share of requests that find all places taken, that of the worker included. */
  static double loss(int places, double load) {
    return (1 - load) * Math.pow(load, places) / (1 - Math.pow(load, places + 1));
  }

  /** M/D/1: the mean wait, by Pollaczek and Khinchine. */
  static double constantWait(double load) {
    return load / (2 * (1 - load));
  }

  /** E_N/M/1, what a server is under round robin: the mean time in the system. */
  static double roundRobin(int servers, double load) {
    double sigma = 0;
    for (double last = -1; sigma - last > 1e-13; ) {
      last = sigma;
      sigma = Math.pow(servers * load / (servers * load + 1 - sigma), servers);
    }
    return 1 / (1 - sigma);
  }

  /** Power of d choices over very many servers: the share of them with so many requests or more. */
  static double atLeast(int requests, int choices, double load) {
    return Math.pow(load, (Math.pow(choices, requests) - 1) / (choices - 1));
  }

  /** The mean time in the system there, by Little's law; the terms fall doubly exponentially. */
  static double powerOf(int choices, double load) {
    return IntStream.rangeClosed(1, 20)
            .mapToDouble(requests -> atLeast(requests, choices, load))
            .sum()
        / load;
  }
}
