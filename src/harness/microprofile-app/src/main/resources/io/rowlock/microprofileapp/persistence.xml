<?xml version="1.0" encoding="UTF-8"?>
<!-- The tests copy this to META-INF, which all test applications share. -->
<persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
  <persistence-unit name="shop">
    <jta-data-source>jdbc/shop</jta-data-source>
  </persistence-unit>
</persistence>
