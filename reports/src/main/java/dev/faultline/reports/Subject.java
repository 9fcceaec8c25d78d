package dev.faultline.reports;

import dev.faultline.simulation.RunResult;

/** One of several runs in a comparison, with its name in the legend. */
public record Subject(String name, RunResult result) {}
