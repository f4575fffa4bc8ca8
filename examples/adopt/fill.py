"""fill.py FILE CARTS: adds carts to the shop's SQLite file, and prints their totals as JSON."""

import json
import sys

from carts import Cart, Shop

CUSTOMERS = ("Ada", "Grace", "Alan")
ITEMS = (("tea", 450), ("cup", 900), ("pot", 2400), ("tin", 300))


def main(path: str, count: int) -> None:
    shop = Shop(path)
    for number in range(count):
        cart = Cart(CUSTOMERS[number % len(CUSTOMERS)])
        for item, cents in ITEMS[:1 + number % len(ITEMS)]:
            cart.add(item, cents)
        if number % 5:
            cart.pay()
        shop.save(cart)
        print(json.dumps({"id": cart.id.hex, "customer": cart.customer, "cents": cart.cents,
                          "paid": cart.paid}))


if __name__ == "__main__":
    main(sys.argv[1], int(sys.argv[2]))
