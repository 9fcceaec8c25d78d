<?xml version="1.0" encoding="UTF-8"?>
<!-- A SPARK_HOME for the tests and the benchmark, made from Spark's Maven artifacts. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0"
  xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
  xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 https://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <id>spark-home</id>
  <formats>
    <format>dir</format>
  </formats>
  <includeBaseDirectory>false</includeBaseDirectory>
  <dependencySets>
    <dependencySet>
      <outputDirectory>jars</outputDirectory>
      <useProjectArtifact>false</useProjectArtifact>
      <scope>provided</scope>
    </dependencySet>
    <dependencySet>
      <!-- Faultline needs it too, so its scope is not `provided`. -->
      <outputDirectory>jars</outputDirectory>
      <useProjectArtifact>false</useProjectArtifact>
      <includes>
        <include>com.fasterxml.jackson.core:jackson-annotations</include>
      </includes>
    </dependencySet>
  </dependencySets>
</assembly>
