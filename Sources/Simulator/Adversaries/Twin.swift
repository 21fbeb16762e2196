/// Two honest copies with one key (B20): the world gives it a second endpoint.
struct Twin: Adversary {}
