<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.rowlock</groupId>
    <artifactId>rowlock</artifactId>
    <version>2.0.0</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>

  <artifactId>rowlock-positions</artifactId>
  <name>Rowlock :: positions</name>
  <description>Reads, resets and advances the positions of exactly-once consumers, for the connector and the Spring Boot starter</description>

  <!-- The tests are those of the two users, in src/harness/systemtest and src/libraries/spring/test, which have PostgreSQL. -->
</project>
