import { startSearch } from "./search-box.js";

startSearch(new URL("..", document.currentScript.src));

const menu = document.querySelector(".menu");
const toggleMenu = (open) => menu.setAttribute("aria-expanded", document.body.classList.toggle("menu-open", open));
menu.addEventListener("click", () => toggleMenu());
document.querySelector("header input").addEventListener("focus", () => toggleMenu(false));

const pages = document.querySelector(".pages");
pages.scrollTop = (pages.querySelector("[aria-current]")?.offsetTop ?? 0) - pages.clientHeight / 2;
